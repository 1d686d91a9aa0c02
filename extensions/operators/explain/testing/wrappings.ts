/** How clients, drivers and logs show an error of the cluster. The shapes are model-written. */
export const wrappings: Readonly<Record<string, (error: string) => string>> = {
  mysql: (error) => `mysql> INSERT INTO t VALUES (1);\nERROR 1064 (HY000): ${error}`,
  'mysql, in one line': (error) => `mysql> select * from t; ERROR 1064 (HY000): ${error}`,
  'mysql, for SHOW': (error) => `mysql> SHOW DATA;\nERROR 1064 (HY000): ${error}`,
  'the analyzer': (error) => `ERROR 1064 (HY000): Getting analyzing error. Detail message: ${error}.`,
  JDBC: (error) =>
    `java.sql.SQLSyntaxErrorException: ${error}\n\tat com.mysql.cj.jdbc.StatementImpl.execute(StatementImpl.java:648)`,
  Spring: (error) =>
    `Caused by: BadSqlGrammarException: running "SELECT * FROM t"; nested exception is SQLException: ${error}`,
  DBeaver: (error) => `SQL 错误 [1064] [42000]: ${error}`,
  DataGrip: (error) => `[42000][1064] ${error}`,
  Navicat: (error) => `1064 - ${error}`,
  SQLAlchemy: (error) =>
    `sqlalchemy.exc.ProgrammingError: (pymysql.err.ProgrammingError) (1064, '${error}')\n[SQL: SELECT 1]`,
  Go: (error) => `Error 1064 (HY000): ${error}`,
  Node: (error) => `Error: ER_PARSE_ERROR: ${error}`,
  PHP: (error) => `SQLSTATE[42000]: Syntax error or access violation: 1064 ${error}`,
  dbt: (error) => `09:10:11  Database Error in model orders\n  1064 (HY000): ${error}`,
  'stream load': (error) => JSON.stringify({ TxnId: 8, Status: 'Fail', Message: error }, null, 4),
  'a log in JSON': (error) => JSON.stringify({ level: 'error', ts: 1772624406, msg: error }),
  'fe.log': (error) => `2026-03-04 11:30:37.903Z WARN (pool-4|97) [StmtExecutor.execute():763] ${error}`,
  'be.WARNING': (error) => `W20260304 11:30:37.903112 1401 stream_load.cpp:161] ${error}`,
  'SHOW LOAD': (error) =>
    `mysql> SHOW LOAD\\G\n*** 1. row ***\nJobId: 5\nState: CANCELLED\nErrorMsg: type:LOAD_RUN_FAIL; msg:${error}\n1 row in set`,
};
