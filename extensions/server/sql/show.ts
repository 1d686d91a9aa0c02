import type { IOrAlt, ParserMethod } from 'chevrotain';
import type { ObjectStatement, VolumeStatement } from './clusterStatement.ts';
import { K } from './keywords.ts';
import { ListingRules } from './listings.ts';
import type { ShowStatement } from './statement.ts';
import { Integer } from './tokens.ts';

type Shown = ShowStatement | VolumeStatement | ObjectStatement;

/** Grammar of SHOW and DESCRIBE. */
export abstract class ShowRules extends ListingRules {
  private readonly showTables: ParserMethod<[], ShowStatement> = this.rule('showTables', () => {
    const kind = this.flag(2, K.FULL) ? 'showFullTables' : 'showTables';
    this.CONSUME(K.TABLES);
    return { kind, database: this.SUBRULE(this.inDatabase), filter: this.SUBRULE(this.filter) };
  });

  private readonly showVariables: ParserMethod<[], ShowStatement> = this.rule('showVariables', () => {
    const scope = this.maybe(0, () => this.SUBRULE(this.scope)) ?? 'session';
    const status = this.oneOf(0, [K.VARIABLES, K.STATUS]).tokenType === K.STATUS;
    return { kind: status ? 'showStatus' : 'showVariables', scope, filter: this.SUBRULE(this.filter) };
  });

  private readonly tabletsOfTable: ParserMethod<[], ShowStatement> = this.rule('tabletsOfTable', () => {
    this.CONSUME(K.FROM);
    return {
      kind: 'showTablets',
      table: this.SUBRULE(this.tableName),
      partitions: this.maybe(0, () => this.SUBRULE(this.partitions)),
      where: this.maybe(1, () => this.SUBRULE(this.where)),
      orderBy: this.maybe(2, () => this.SUBRULE(this.orderBy)) ?? [],
      limit: this.maybe(3, () => this.SUBRULE(this.limit)),
    };
  });

  private readonly showTablet: ParserMethod<[], ShowStatement> = this.rule('showTablet', () => {
    this.CONSUME(K.TABLET);
    return this.OR<IOrAlt<ShowStatement>[]>([
      { ALT: () => ({ kind: 'showTablet', tabletId: this.CONSUME(Integer).image }) },
      { ALT: () => this.SUBRULE(this.tabletsOfTable) },
    ]);
  });

  private readonly showTablets: ParserMethod<[], ShowStatement> = this.rule('showTablets', () => {
    this.CONSUME(K.TABLETS);
    return this.SUBRULE(this.tabletsOfTable);
  });

  private readonly showProc: ParserMethod<[], ShowStatement> = this.rule('showProc', () => {
    this.CONSUME(K.PROC);
    return { kind: 'showProc', path: this.text() };
  });

  private readonly showPartitions: ParserMethod<[], ShowStatement> = this.rule('showPartitions', () => {
    this.phrase(0, K.PARTITIONS, K.FROM);
    return { kind: 'showPartitions', table: this.SUBRULE(this.tableName) };
  });

  private readonly showCreateTable: ParserMethod<[], ShowStatement> = this.rule('showCreateTable', () => {
    this.phrase(0, K.CREATE, K.TABLE);
    return { kind: 'showCreateTable', table: this.SUBRULE(this.tableName) };
  });

  private readonly showProcesslist: ParserMethod<[], ShowStatement> = this.rule('showProcesslist', () => {
    this.flag(0, K.FULL);
    return this.standsFor(0, K.PROCESSLIST, { kind: 'showProcesslist' });
  });

  private readonly showBlacklist: ParserMethod<[], ShowStatement> = this.rule('showBlacklist', () => {
    this.phrase(0, K.BACKEND, K.BLACKLIST);
    return { kind: 'showBackendBlacklist' };
  });

  private readonly showComputeNodes: ParserMethod<[], ShowStatement> = this.rule('showComputeNodes', () => {
    this.phrase(0, K.COMPUTE, K.NODES);
    return { kind: 'showComputeNodes' };
  });

  /** Every SHOW statement. */
  protected readonly showStatement: ParserMethod<[], Shown> = this.rule('showStatement', () => {
    this.CONSUME(K.SHOW);
    return this.OR<IOrAlt<Shown>[]>([
      { ALT: () => this.SUBRULE(this.showCommon) },
      { ALT: () => this.standsFor(0, K.BACKENDS, { kind: 'showBackends' }) },
      { ALT: () => this.standsFor(0, K.FRONTENDS, { kind: 'showFrontends' }) },
      { ALT: () => this.SUBRULE(this.showBlacklist) },
      { ALT: () => this.SUBRULE(this.showComputeNodes) },
      { ALT: () => this.SUBRULE(this.showProcesslist) },
      { ALT: () => this.SUBRULE(this.showTables) },
      { ALT: () => this.SUBRULE(this.showVariables) },
      { ALT: () => this.SUBRULE(this.showTablet) },
      { ALT: () => this.SUBRULE(this.showTablets) },
      { ALT: () => this.SUBRULE(this.showProc) },
      { ALT: () => this.SUBRULE(this.showPartitions) },
      { ALT: () => this.SUBRULE(this.showCreateTable) },
      { ALT: () => this.SUBRULE(this.showVolumes) },
      { ALT: () => this.SUBRULE(this.showObjects) },
    ]);
  });

  /** DESC[RIBE] table and DESC[RIBE] STORAGE VOLUME v. */
  protected readonly describeStatement: ParserMethod<[], Shown> = this.rule('describeStatement', () => {
    this.oneOf(0, [K.DESC, K.DESCRIBE]);
    return this.OR1<IOrAlt<Shown>[]>([
      { ALT: () => this.SUBRULE(this.describeVolume) },
      { ALT: () => ({ kind: 'describe', table: this.SUBRULE(this.tableName) }) },
    ]);
  });
}
