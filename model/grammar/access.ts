import type { Subject } from './subject.ts';

/** A password is given as a hash to which none is known, so nobody can log in as these users. */
export const users: Subject = {
  opening: ['CREATE USER g_ann <identified>', 'CREATE ROLE g_reader', 'CREATE ROLE g_writer'],
  statements: [
    'CREATE USER {g_bob|<user>} <identified>[ DEFAULT ROLE <role>][ PROPERTIES (<userProperty>)]',
    'ALTER USER <user> <identified>',
    'ALTER USER {g_ann|g_bob} SET PROPERTIES (<userProperty>)',
    'CREATE ROLE <role>[ COMMENT <comment>]',
    'ALTER ROLE <role> SET COMMENT = <comment>',
    'DROP {USER <user>|ROLE <role>}',
    'GRANT <role> TO {<grantee>|<grantee>|EXTERNAL GROUP g_staff}',
    'REVOKE <role> FROM {<grantee>|<grantee>|EXTERNAL GROUP g_staff}',
    'SET DEFAULT ROLE {ALL|NONE|<role>} TO <user>',
  ],
  rules: {
    identified: ['IDENTIFIED BY PASSWORD "*000000000000000000000000000000000000000<few>"'],
    grantee: ['USER <user>', 'ROLE <role>'],
    userProperty: [
      '"max_user_connections" = "<few>"',
      '"database" = "[<database>]"',
      '"catalog" = "<catalog>"',
      '"session.query_timeout" = "[9]"',
    ],
  },
};

export const privileges: Subject = {
  opening: [...users.opening, 'GRANT SELECT, INSERT ON TABLE g_db.a TO {USER g_ann|ROLE g_reader}'],
  statements: [
    'GRANT <privilege> TO <grantee>[ WITH GRANT OPTION]',
    'GRANT <privilege> TO <grantee>',
    'REVOKE <privilege> FROM <grantee>',
  ],
  rules: {
    privilege: [
      '{SELECT|INSERT|ALL} ON TABLE <table>',
      '{SELECT|INSERT} ON ALL TABLES IN {DATABASE <database>|ALL DATABASES}',
      '{ALTER|CREATE TABLE} ON DATABASE <database>',
      '{SELECT ON VIEW <view>|REFRESH ON MATERIALIZED VIEW <mv>}',
      '{CREATE RESOURCE GROUP ON SYSTEM|IMPERSONATE ON USER <user>}',
      '{ALTER ON RESOURCE GROUP <group>|USAGE ON CATALOG <catalog>|USAGE ON STORAGE VOLUME <volume>}',
    ],
  },
};

/** No classifier matches the kit's own session. */
export const resourceGroups: Subject = {
  opening: ['CREATE RESOURCE GROUP g_small TO (<classifier>) WITH ("cpu_weight" = "1", "mem_limit" = "20%")'],
  statements: [
    'CREATE RESOURCE GROUP <group> TO (<classifier>) WITH ("{cpu_weight|exclusive_cpu_cores}" = "1", "mem_limit" = "20%"[, <limit>])',
    'ALTER RESOURCE GROUP <group> WITH ({<limit>|"mem_limit" = "<few>0%"|"cpu_weight" = "2"})',
    'ALTER RESOURCE GROUP <group> {ADD (<classifier>)|DROP ALL}',
    'DROP RESOURCE GROUP <group>',
  ],
  rules: {
    classifier: ['user = "{g_ann|g_bob}"[, query_type IN ("select")|, db = "g_db"]'],
    limit: [
      '"{concurrency_limit|big_query_cpu_second_limit|big_query_scan_rows_limit}" = "<few>"',
      '"spill_mem_limit_threshold" = "0.<few>"',
    ],
  },
};
