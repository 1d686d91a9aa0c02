import type { IOrAlt, ParserMethod, TokenType } from 'chevrotain';
import { AdminRules } from './admin.ts';
import { K } from './keywords.ts';
import type { Listing, ShowStatement } from './statement.ts';
import type { ShowFilter, TableName } from './syntax.ts';

/** Lists that have one word for a name. */
const namedByWord: readonly (readonly [TokenType, Listing])[] = [
  [K.CHARSET, 'charsets'],
  [K.COLLATION, 'collations'],
  [K.ERRORS, 'warnings'],
  [K.EVENTS, 'events'],
  [K.PLUGINS, 'plugins'],
  [K.PRIVILEGES, 'privileges'],
  [K.TRIGGERS, 'triggers'],
  [K.WARNINGS, 'warnings'],
];

/** Grammar of what clients ask of any MySQL server: databases, tables, columns and the abilities of the server. */
export abstract class ListingRules extends AdminRules {
  private readonly showFilter: ParserMethod<[], ShowFilter> = this.rule('showFilter', () =>
    this.OR<IOrAlt<ShowFilter>[]>([
      { ALT: () => ({ type: 'like', pattern: this.SUBRULE(this.likePattern) }) },
      { ALT: () => ({ type: 'where', condition: this.SUBRULE(this.where) }) },
    ]),
  );

  /** `[LIKE 'pattern' | WHERE condition]`. */
  protected readonly filter: ParserMethod<[], ShowFilter | null> = this.rule('filter', () =>
    this.maybe(0, () => this.SUBRULE(this.showFilter)),
  );

  /** `[FROM|IN database]`. */
  protected readonly inDatabase: ParserMethod<[], string | null> = this.rule('inDatabase', () =>
    this.maybe(0, () => {
      this.oneOf(0, [K.FROM, K.IN]);
      return this.name();
    }),
  );

  /** `FROM|IN table [FROM|IN database]`. */
  private readonly ofTable: ParserMethod<[], TableName> = this.rule('ofTable', () => {
    this.oneOf(0, [K.FROM, K.IN]);
    const table = this.SUBRULE(this.tableName);
    const database = this.SUBRULE(this.inDatabase);
    return database === null ? table : { ...table, database };
  });

  private readonly showDatabases: ParserMethod<[], ShowStatement> = this.rule('showDatabases', () => {
    this.oneOf(0, [K.DATABASES, K.SCHEMAS]);
    this.SUBRULE(this.inDatabase);
    return { kind: 'showDatabases', filter: this.SUBRULE(this.filter) };
  });

  private readonly showCreateDatabase: ParserMethod<[], ShowStatement> = this.rule('showCreateDatabase', () => {
    this.CONSUME(K.CREATE);
    this.oneOf(0, [K.DATABASE, K.SCHEMA]);
    this.flag(0, K.IF, K.NOT, K.EXISTS);
    return { kind: 'showCreateDatabase', database: this.name() };
  });

  private readonly listing: ParserMethod<[], Listing> = this.rule('listing', () =>
    this.OR<IOrAlt<Listing>[]>([
      ...namedByWord.map(([word, listing]) => ({ ALT: () => this.standsFor(0, word, listing) })),
      { ALT: () => this.after(0, K.CHARACTER, () => this.standsFor(0, K.SET, 'charsets')) },
      { ALT: () => this.after(0, K.PROCEDURE, () => this.standsFor(0, K.STATUS, 'procedures')) },
      { ALT: () => this.after(0, K.FUNCTION, () => this.standsFor(1, K.STATUS, 'functions')) },
      {
        ALT: () => {
          this.flag(0, K.STORAGE);
          return this.standsFor(0, K.ENGINES, 'engines');
        },
      },
    ]),
  );

  private readonly showListing: ParserMethod<[], ShowStatement> = this.rule('showListing', () => {
    const listing = this.SUBRULE(this.listing);
    this.SUBRULE(this.inDatabase);
    return { kind: 'showListing', listing, filter: this.SUBRULE(this.filter) };
  });

  private readonly showColumns: ParserMethod<[], ShowStatement> = this.rule('showColumns', () => {
    const kind = this.flag(0, K.FULL) ? 'showFullColumns' : 'showColumns';
    this.oneOf(0, [K.COLUMNS, K.FIELDS]);
    return { kind, table: this.SUBRULE(this.ofTable), filter: this.SUBRULE(this.filter) };
  });

  private readonly showIndexes: ParserMethod<[], ShowStatement> = this.rule('showIndexes', () => {
    this.oneOf(0, [K.INDEX, K.INDEXES, K.KEY, K.KEYS]);
    return { kind: 'showIndexes', table: this.SUBRULE(this.ofTable), filter: this.SUBRULE(this.filter) };
  });

  private readonly showTableStatus: ParserMethod<[], ShowStatement> = this.rule('showTableStatus', () => {
    this.phrase(0, K.TABLE, K.STATUS);
    return {
      kind: 'showTableStatus',
      database: this.SUBRULE(this.inDatabase),
      filter: this.SUBRULE(this.filter),
    };
  });

  /** SHOW of what every MySQL server has; SHOW is already consumed. */
  protected readonly showCommon: ParserMethod<[], ShowStatement> = this.rule('showCommon', () =>
    this.OR<IOrAlt<ShowStatement>[]>([
      { ALT: () => this.SUBRULE(this.showDatabases) },
      { ALT: () => this.SUBRULE(this.showCreateDatabase) },
      { ALT: () => this.SUBRULE(this.showListing) },
      { ALT: () => this.SUBRULE(this.showColumns) },
      { ALT: () => this.SUBRULE(this.showIndexes) },
      { ALT: () => this.SUBRULE(this.showTableStatus) },
    ]),
  );
}
