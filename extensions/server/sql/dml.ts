import type { IOrAlt, ParserMethod, TokenType } from 'chevrotain';
import { DefinitionRules } from './ddl.ts';
import { K } from './keywords.ts';
import type { DataStatement, Insert, Join, Select, SelectFrom, SelectItem } from './statement.ts';
import type { Expr, Literal } from './syntax.ts';
import { Integer, QuotedName, S, Word } from './tokens.ts';
import { nameOf } from './values.ts';

/** Grammar of INSERT, SELECT and transactions. */
export abstract class DataRules extends DefinitionRules {
  private readonly label: ParserMethod<[], string> = this.rule('label', () => {
    this.phrase(0, K.WITH, K.LABEL);
    return this.SUBRULE(this.nameOrText);
  });

  private readonly row: ParserMethod<[], Literal[]> = this.rule('row', () =>
    this.parenList(0, () => this.SUBRULE(this.literal)),
  );

  /** INSERT INTO ... VALUES. */
  protected readonly insertStatement: ParserMethod<[], Insert> = this.rule('insertStatement', () => {
    this.phrase(0, K.INSERT, K.INTO);
    const head = {
      table: this.SUBRULE(this.tableName),
      partitions: this.maybe(0, () => this.SUBRULE(this.partitions)),
      label: this.maybe(1, () => this.SUBRULE(this.label)),
      columns: this.maybe(2, () => this.SUBRULE(this.nameList)),
    };
    this.CONSUME(K.VALUES);
    return { kind: 'insert', ...head, rows: this.commaList(() => this.SUBRULE(this.row)) };
  });

  private readonly alias: ParserMethod<[], string> = this.rule('alias', () =>
    this.OR([{ ALT: () => this.after(0, K.AS, () => this.SUBRULE(this.nameOrText)) }, { ALT: () => this.name() }]),
  );

  private readonly selectItem: ParserMethod<[], SelectItem> = this.rule('selectItem', () =>
    this.OR<IOrAlt<SelectItem>[]>([
      { ALT: () => this.standsFor(0, S.star, { kind: 'star', table: null }) },
      { ALT: () => this.SUBRULE(this.starOfTable) },
      { ALT: () => this.SUBRULE(this.selectExpression) },
    ]),
  );

  private readonly starOfTable: ParserMethod<[], SelectItem> = this.rule('starOfTable', () => {
    const table = this.name();
    this.phrase(0, S.dot, S.star);
    return { kind: 'star', table };
  });

  private readonly selectExpression: ParserMethod<[], SelectItem> = this.rule('selectExpression', () => {
    const start = this.LA(1).startOffset;
    const expr = this.SUBRULE(this.expression);
    const text = this.source.slice(start, (this.LA(0).endOffset ?? start) + 1);
    return { kind: 'expression', expr, alias: this.maybe(0, () => this.SUBRULE(this.alias)), text };
  });

  /** `(id, ...)`. */
  protected readonly idList: ParserMethod<[], string[]> = this.rule('idList', () =>
    this.parenList(0, () => this.CONSUME(Integer).image),
  );

  private readonly tableAlias: ParserMethod<[], string> = this.rule('tableAlias', () => {
    this.flag(0, K.AS);
    // No keyword: those that may be names otherwise could also begin the next clause.
    const token = this.oneOf(0, [Word, QuotedName]);
    return this.ACTION(() => nameOf(token));
  });

  private readonly oneTable: ParserMethod<[], SelectFrom> = this.rule('oneTable', () => ({
    table: this.SUBRULE(this.tableName),
    partitions: this.maybe(0, () => this.SUBRULE(this.partitions)),
    tablets: this.maybe(1, () => this.after(1, K.TABLET, () => this.SUBRULE1(this.idList))) ?? [],
    replicas: this.maybe(2, () => this.after(2, K.REPLICA, () => this.SUBRULE2(this.idList))) ?? [],
    alias: this.maybe(3, () => this.SUBRULE(this.tableAlias)),
    joins: [],
  }));

  private readonly joinKind: ParserMethod<[], Join['kind']> = this.rule('joinKind', () => {
    const isLeft = this.maybe(0, () =>
      this.OR([
        {
          ALT: () => {
            this.CONSUME(K.LEFT);
            this.flag(1, K.OUTER);
            return true;
          },
        },
        { ALT: () => this.standsFor(0, K.INNER, false) },
        { ALT: () => this.standsFor(0, K.CROSS, false) },
      ]),
    );
    this.CONSUME(K.JOIN);
    return isLeft === true ? 'left' : 'inner';
  });

  private readonly join: ParserMethod<[], Join> = this.rule('join', () => ({
    kind: this.SUBRULE(this.joinKind),
    from: this.SUBRULE(this.oneTable),
    on: this.maybe(0, () => this.after(0, K.ON, () => this.SUBRULE(this.expression))),
    using: this.maybe(1, () => this.after(1, K.USING, () => this.SUBRULE(this.nameList))) ?? [],
  }));

  private readonly from: ParserMethod<[], SelectFrom> = this.rule('from', () => {
    const joins: Join[] = [];
    this.CONSUME(K.FROM);
    const first = this.SUBRULE(this.oneTable);
    this.MANY(() => joins.push(this.SUBRULE(this.join)));
    return { ...first, joins };
  });

  private readonly having: ParserMethod<[], Expr> = this.rule('having', () => {
    this.CONSUME(K.HAVING);
    return this.SUBRULE(this.expression);
  });

  private readonly groupBy: ParserMethod<[], string[]> = this.rule('groupBy', () => {
    this.phrase(0, K.GROUP, K.BY);
    return this.commaList(() => this.name());
  });

  /** SELECT over one table, or over several that are joined. */
  protected readonly selectStatement: ParserMethod<[], Select> = this.rule('selectStatement', () => {
    this.CONSUME(K.SELECT);
    return {
      kind: 'select',
      distinct: this.flag(5, K.DISTINCT),
      items: this.commaList(() => this.SUBRULE(this.selectItem)),
      from: this.maybe(0, () => this.SUBRULE(this.from)),
      where: this.maybe(1, () => this.SUBRULE(this.where)),
      groupBy: this.maybe(2, () => this.SUBRULE(this.groupBy)) ?? [],
      having: this.maybe(6, () => this.SUBRULE(this.having)),
      orderBy: this.maybe(3, () => this.SUBRULE(this.orderBy)) ?? [],
      limit: this.maybe(4, () => this.SUBRULE(this.limit)),
    };
  });

  /** BEGIN [WORK], START TRANSACTION, COMMIT [WORK] and ROLLBACK [WORK]. */
  protected readonly transaction: ParserMethod<[], DataStatement> = this.rule('transaction', () =>
    this.OR<IOrAlt<DataStatement>[]>([
      { ALT: () => this.work(0, K.BEGIN, { kind: 'begin' }) },
      { ALT: () => this.work(1, K.COMMIT, { kind: 'commit' }) },
      { ALT: () => this.work(2, K.ROLLBACK, { kind: 'rollback' }) },
      { ALT: () => this.SUBRULE(this.startTransaction) },
    ]),
  );

  private readonly startTransaction: ParserMethod<[], DataStatement> = this.rule('startTransaction', () => {
    this.phrase(0, K.START, K.TRANSACTION);
    this.maybe(0, () => this.after(0, K.READ, () => this.oneOf(0, [K.ONLY, K.WRITE])));
    return { kind: 'begin' };
  });

  private work(index: number, verb: TokenType, statement: DataStatement): DataStatement {
    this.consume(index, verb);
    this.flag(index, K.WORK);
    return statement;
  }
}
