import type { IOrAlt, ParserMethod } from 'chevrotain';
import type { NodeRole } from '../../../model/snapshot/commands.ts';
import type { SnapshotInterval } from '../../../model/snapshot/interval.ts';
import type { NodeStatement, SnapshotStatement } from './clusterStatement.ts';
import { K } from './keywords.ts';
import { SessionRules } from './session.ts';
import type { AdminStatement, DefinitionStatement } from './statement.ts';
import { Integer, S } from './tokens.ts';

/** Grammar of ADMIN, ALTER SYSTEM and CANCEL DECOMMISSION. */
export abstract class AdminRules extends SessionRules {
  private readonly replicaStatus: ParserMethod<[], AdminStatement> = this.rule('replicaStatus', () => {
    this.phrase(0, K.STATUS, K.FROM);
    return {
      kind: 'adminShowReplicaStatus',
      table: this.SUBRULE(this.tableName),
      partitions: this.maybe(0, () => this.SUBRULE(this.partitions)),
      where: this.maybe(1, () => this.SUBRULE(this.where)),
    };
  });

  private readonly replicaDistribution: ParserMethod<[], AdminStatement> = this.rule('replicaDistribution', () => {
    this.phrase(0, K.DISTRIBUTION, K.FROM);
    return {
      kind: 'adminShowReplicaDistribution',
      table: this.SUBRULE(this.tableName),
      partitions: this.maybe(0, () => this.SUBRULE(this.partitions)),
    };
  });

  private readonly showReplica: ParserMethod<[], AdminStatement> = this.rule('showReplica', () => {
    this.CONSUME(K.REPLICA);
    return this.OR<IOrAlt<AdminStatement>[]>([
      { ALT: () => this.SUBRULE(this.replicaStatus) },
      { ALT: () => this.SUBRULE(this.replicaDistribution) },
    ]);
  });

  private readonly showConfig: ParserMethod<[], AdminStatement> = this.rule('showConfig', () => {
    this.phrase(0, K.FRONTEND, K.CONFIG);
    return {
      kind: 'adminShowFrontendConfig',
      pattern: this.maybe(0, () => this.SUBRULE(this.likePattern)),
    };
  });

  private readonly showSnapshotStatus: ParserMethod<[], SnapshotStatement> = this.rule('showSnapshotStatus', () => {
    this.phrase(0, K.AUTOMATED, K.CLUSTER, K.SNAPSHOT);
    return { kind: 'showSnapshotStatus' };
  });

  private readonly adminShow: ParserMethod<[], AdminStatement | SnapshotStatement> = this.rule('adminShow', () => {
    this.CONSUME(K.SHOW);
    return this.OR<IOrAlt<AdminStatement | SnapshotStatement>[]>([
      { ALT: () => this.SUBRULE(this.showSnapshotStatus) },
      { ALT: () => this.SUBRULE(this.showReplica) },
      { ALT: () => this.SUBRULE(this.showConfig) },
    ]);
  });

  private readonly setReplica: ParserMethod<[], AdminStatement> = this.rule('setReplica', () => {
    this.phrase(0, K.REPLICA, K.STATUS);
    return { kind: 'adminSetReplicaStatus', properties: this.SUBRULE(this.properties) };
  });

  private readonly setConfig: ParserMethod<[], AdminStatement> = this.rule('setConfig', () => {
    this.phrase(0, K.FRONTEND, K.CONFIG);
    return { kind: 'adminSetFrontendConfig', properties: this.SUBRULE(this.propertyList) };
  });

  /** S02, S07, S17. */
  private readonly setSnapshots: ParserMethod<[], SnapshotStatement> = this.rule('setSnapshots', () => {
    this.phrase(0, K.AUTOMATED, K.CLUSTER, K.SNAPSHOT);
    return this.OR<IOrAlt<SnapshotStatement>[]>([
      { ALT: () => this.SUBRULE(this.snapshotsOn) },
      { ALT: () => this.standsFor(0, K.OFF, { kind: 'snapshotsOff' }) },
    ]);
  });

  private readonly snapshotsOn: ParserMethod<[], SnapshotStatement> = this.rule('snapshotsOn', () => {
    this.CONSUME(K.ON);
    const interval = this.maybe(0, () => this.SUBRULE(this.snapshotInterval));
    const volume = this.maybe(1, () => {
      this.phrase(1, K.STORAGE, K.VOLUME);
      return this.SUBRULE(this.nameOrText);
    });
    return { kind: 'snapshotsOn', volume, ...(interval === null ? {} : { interval }) };
  });

  private readonly snapshotInterval: ParserMethod<[], SnapshotInterval> = this.rule('snapshotInterval', () => {
    this.CONSUME(K.INTERVAL);
    return { value: Number(this.CONSUME(Integer).image), unit: this.name() };
  });

  /** S18. */
  private readonly adminAlter: ParserMethod<[], SnapshotStatement> = this.rule('adminAlter', () => {
    this.phrase(0, K.ALTER, K.AUTOMATED, K.CLUSTER, K.SNAPSHOT, K.SET);
    return { kind: 'alterSnapshotInterval', interval: this.SUBRULE(this.snapshotInterval) };
  });

  private readonly adminSet: ParserMethod<[], AdminStatement | SnapshotStatement> = this.rule('adminSet', () => {
    this.CONSUME(K.SET);
    return this.OR<IOrAlt<AdminStatement | SnapshotStatement>[]>([
      { ALT: () => this.SUBRULE(this.setSnapshots) },
      { ALT: () => this.SUBRULE(this.setReplica) },
      { ALT: () => this.SUBRULE(this.setConfig) },
    ]);
  });

  private readonly adminRepair: ParserMethod<[], AdminStatement> = this.rule('adminRepair', () => {
    const cancel = this.flag(0, K.CANCEL);
    this.phrase(0, K.REPAIR, K.TABLE);
    return {
      kind: cancel ? 'adminCancelRepairTable' : 'adminRepairTable',
      table: this.SUBRULE(this.tableName),
      partitions: this.maybe(1, () => this.SUBRULE(this.partitions)),
      properties: this.maybe(2, () => this.SUBRULE(this.properties)) ?? [],
    };
  });

  private readonly adminCheck: ParserMethod<[], AdminStatement> = this.rule('adminCheck', () => {
    this.phrase(0, K.CHECK, K.TABLET);
    return {
      kind: 'adminCheckTablet',
      tablets: this.SUBRULE(this.idList),
      properties: this.SUBRULE(this.properties),
    };
  });

  private readonly adminExecute: ParserMethod<[], AdminStatement> = this.rule('adminExecute', () => {
    this.phrase(0, K.EXECUTE, K.ON);
    return { kind: 'adminExecute', backendId: this.CONSUME(Integer).image, script: this.text() };
  });

  /** UPDATE of one column, as the configuration of backends is changed. */
  protected readonly updateStatement: ParserMethod<[], AdminStatement> = this.rule('updateStatement', () => {
    this.CONSUME(K.UPDATE);
    const table = this.SUBRULE(this.tableName);
    const column = this.after(0, K.SET, () => this.name());
    const value = this.after(0, S.equal, () => this.SUBRULE(this.literal));
    return { kind: 'update', table, column, value, where: this.SUBRULE(this.where) };
  });

  /** ADMIN SHOW, ADMIN SET, ADMIN ALTER, ADMIN [CANCEL] REPAIR, ADMIN CHECK, ADMIN EXECUTE. */
  protected readonly adminStatement: ParserMethod<[], AdminStatement | SnapshotStatement> = this.rule(
    'adminStatement',
    () => {
      this.CONSUME(K.ADMIN);
      return this.OR<IOrAlt<AdminStatement | SnapshotStatement>[]>([
        { ALT: () => this.SUBRULE(this.adminShow) },
        { ALT: () => this.SUBRULE(this.adminSet) },
        { ALT: () => this.SUBRULE(this.adminAlter) },
        { ALT: () => this.SUBRULE(this.adminRepair) },
        { ALT: () => this.SUBRULE(this.adminCheck) },
        { ALT: () => this.SUBRULE(this.adminExecute) },
      ]);
    },
  );

  private readonly backends: ParserMethod<[], string[]> = this.rule('backends', () => {
    this.CONSUME(K.BACKEND);
    return this.commaList(() => this.text());
  });

  private readonly dropBackends: ParserMethod<[], AdminStatement> = this.rule('dropBackends', () => {
    this.CONSUME(K.DROP);
    return { kind: 'dropBackends', backends: this.SUBRULE(this.backends), force: this.flag(0, K.FORCE) };
  });

  private readonly joinOrLeave: ParserMethod<[], AdminStatement> = this.rule('joinOrLeave', () => {
    const action = this.oneOf(0, [K.ADD, K.DECOMMISSION]).tokenType;
    const kind = action === K.ADD ? 'addBackends' : 'decommissionBackends';
    return { kind, backends: this.SUBRULE(this.backends) };
  });

  private readonly modifyBackend: ParserMethod<[], AdminStatement> = this.rule('modifyBackend', () => {
    this.phrase(0, K.MODIFY, K.BACKEND);
    const backend = this.text();
    this.CONSUME(K.SET);
    return { kind: 'modifyBackend', backend, properties: this.SUBRULE(this.propertyList) };
  });

  /** S21. */
  private readonly addNodes: ParserMethod<[], NodeStatement> = this.rule('addNodes', () => {
    this.CONSUME(K.ADD);
    const role = this.OR<IOrAlt<NodeRole>[]>([
      { ALT: () => this.standsFor(0, K.FOLLOWER, 'follower') },
      { ALT: () => this.standsFor(0, K.OBSERVER, 'observer') },
      { ALT: () => this.after(0, K.COMPUTE, () => this.standsFor(0, K.NODE, 'computeNode')) },
    ]);
    return { kind: 'addNodes', role, addresses: this.commaList(() => this.text()) };
  });

  private readonly alterSystem: ParserMethod<[], AdminStatement | NodeStatement> = this.rule('alterSystem', () => {
    this.CONSUME(K.SYSTEM);
    return this.OR<IOrAlt<AdminStatement | NodeStatement>[]>([
      { ALT: () => this.SUBRULE(this.addNodes) },
      { ALT: () => this.SUBRULE(this.joinOrLeave) },
      { ALT: () => this.SUBRULE(this.dropBackends) },
      { ALT: () => this.SUBRULE(this.modifyBackend) },
    ]);
  });

  /** ALTER TABLE and ALTER SYSTEM. */
  protected readonly alterStatement: ParserMethod<[], AdminStatement | NodeStatement | DefinitionStatement> = this.rule(
    'alterStatement',
    () => {
      this.CONSUME(K.ALTER);
      return this.OR<IOrAlt<AdminStatement | NodeStatement | DefinitionStatement>[]>([
        { ALT: () => this.SUBRULE(this.alterTable) },
        { ALT: () => this.SUBRULE(this.alterSystem) },
      ]);
    },
  );

  /** CANCEL DECOMMISSION BACKEND. */
  protected readonly cancelStatement: ParserMethod<[], AdminStatement> = this.rule('cancelStatement', () => {
    this.phrase(0, K.CANCEL, K.DECOMMISSION);
    return { kind: 'cancelDecommissionBackends', backends: this.SUBRULE(this.backends) };
  });
}
