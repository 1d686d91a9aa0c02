import type { Subject } from './subject.ts';

/** A frontend connects to a metastore only when a statement looks into its catalog, and none does. */
export const catalogs: Subject = {
  opening: ['CREATE EXTERNAL CATALOG g_lake PROPERTIES (<connector>)'],
  statements: [
    'CREATE EXTERNAL CATALOG <catalog>[ COMMENT <comment>] PROPERTIES (<connector>)',
    'ALTER CATALOG <catalog> SET ("enable_metastore_cache" = <flag>)',
    'DROP CATALOG <catalog>',
  ],
  rules: {
    connector: [
      '"type" = {"hive"|"hudi"|"iceberg", "iceberg.catalog.type" = "hive"}, "hive.metastore.uris" = "thrift://<nowhere>"',
    ],
  },
};

/** A frontend reaches Kafka only through a backend, and files through a broker, so both by the simulated network. */
export const loadJobs: Subject = {
  opening: ['ALTER SYSTEM ADD BROKER g_broker "<nowhere>"', 'CREATE ROUTINE LOAD g_db.feed ON a FROM KAFKA (<topic>)'],
  statements: [
    'CREATE ROUTINE LOAD <feed> ON {a|b}[ <loadClause>][ PROPERTIES (<feedProperty>)] FROM KAFKA (<topic>)',
    'PAUSE ROUTINE LOAD FOR <feed>',
    '{PAUSE|RESUME|STOP} ROUTINE LOAD FOR <feed>',
    'ALTER ROUTINE LOAD FOR <feed> PROPERTIES (<feedProperty>)',
    'ALTER ROUTINE LOAD FOR <feed> {<loadClause>|FROM KAFKA ("property.group.id" = "g<few>")}',
    'LOAD LABEL g_db.batch<few> (DATA INFILE ("hdfs://<nowhere>/rows") INTO TABLE {a|b}) WITH BROKER g_broker[ PROPERTIES ("timeout" = "<few>000")]',
    'CANCEL LOAD FROM g_db WHERE LABEL = "batch<few>"',
  ],
  rules: {
    feed: ['g_db.feed', 'g_db.feed', 'g_db.drip'],
    topic: ['"kafka_broker_list" = "<nowhere>", "kafka_topic" = "rows"'],
    loadClause: ['COLUMNS TERMINATED BY ","', 'COLUMNS (k, d, c, v = k + <few>)', 'WHERE k > <few>', 'PARTITION (p1)'],
    feedProperty: [
      '"{desired_concurrent_number|max_error_number}" = "<few>"',
      '"{max_batch_interval|task_consume_second}" = "<few>0"',
      '"max_filter_ratio" = "0.<few>"',
      '"strict_mode" = <flag>',
      '"timezone" = "Europe/Paris"',
    ],
  },
};

export const tasks: Subject = {
  opening: ['SUBMIT TASK g_db.g_task1 <scheduled>'],
  statements: [
    'SUBMIT TASK g_db.g_task<few> <scheduled>',
    'DROP TASK g_task<few>',
    'CREATE ANALYZE[ SAMPLE] TABLE <table>',
  ],
  rules: {
    scheduled: [
      'SCHEDULE START ("2030-01-01 00:00:00") EVERY (INTERVAL <few> DAY) AS INSERT INTO g_db.a (k, d, c) SELECT k, d, c FROM g_db.a',
    ],
  },
};

/** All lie in the store that a stepped frontend has in memory. */
export const volumes: Subject = {
  onlyWith: 'sharedData',
  opening: ['CREATE STORAGE VOLUME g_hot <inStore>', 'SET g_hot AS DEFAULT STORAGE VOLUME'],
  statements: [
    'CREATE STORAGE VOLUME <volume> <inStore>',
    'ALTER STORAGE VOLUME <volume> {COMMENT = <comment>|SET ("enabled" = <flag>)}',
    'SET {<volume>|builtin_storage_volume} AS DEFAULT STORAGE VOLUME',
    'DROP STORAGE VOLUME <volume>',
    'CREATE DATABASE g_other PROPERTIES ("storage_volume" = "<volume>")',
    'ALTER DATABASE <database> SET ("storage_volume" = "<volume>")',
    'CREATE TABLE {g_db.c|<table>} (<columns>) <hashed> PROPERTIES ("storage_volume" = "<volume>")',
  ],
  rules: {
    inStore: [
      'TYPE = S3 LOCATIONS = ("s3://tabletproof/grammar/v<few>")[ COMMENT "first"] PROPERTIES ("aws.s3.region" = "us-east-1", "aws.s3.endpoint" = "http://127.0.0.1:1", "aws.s3.access_key" = "simulated", "aws.s3.secret_key" = "simulated-secret")',
    ],
  },
};
