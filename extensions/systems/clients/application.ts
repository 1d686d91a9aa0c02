/** Declares how a client reads the settings with which an application connects to its servers. */

/** An account. */
export interface Credentials {
  readonly user: string;
  readonly password: string;
}

/** A URL or a host in a variable of an application, with the settings that go with it. */
export interface ApplicationConnection {
  /** The path of the URL, or else a variable such as `DB_NAME`. */
  readonly database: string | undefined;
  /** A parameter of the URL. */
  parameter(name: string): string | undefined;
  /** The first variable that has one of these endings, and begins like that of the address. */
  variable(...endings: readonly string[]): string | undefined;
}

/** The conventions of the applications of a protocol. */
export interface ApplicationUse {
  /** Matches the schemes of their URLs. */
  readonly schemes: RegExp;
  /**
   * Whether a new server has the database of this name. When absent, that holds if its settings or scripts name it,
   * and a connection to any other database is ignored.
   */
  hasDatabase?(name: string): boolean;
  /** Whether a server with these settings and scripts lets the account write the test's data. When absent, if they name it. */
  canWriteAs?(user: string, texts: readonly string[]): boolean;
  /** Whether a server with these settings has shut its usual account out, so that the application's must also read. */
  hasNoAdministrator?(texts: readonly string[]): boolean;
  /** Whether accounts are made by further services, since the images run no scripts at their first start. */
  readonly isSetUpByJobs?: boolean;
  /** The keys of the block that the options of a connection stand for. */
  keysOf?(connection: ApplicationConnection): Readonly<Record<string, unknown>>;
}
