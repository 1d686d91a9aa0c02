/** Exports the built-in clients for etcd, MongoDB, MySQL, PostgreSQL, Redis and S3, which drivers use to write and read. */

export type { Address, CatchUp, Client, ClientOptions, Operations, ReplicationClient } from './client.ts';
export { type EtcdClient, etcdClient } from './etcd.ts';
export { type MongodbOptions, mongodbClient } from './mongodb.ts';
export { mysqlClient } from './mysql.ts';
export { postgresClient } from './postgres.ts';
export { type RedisClient, type RedisOptions, redisClient } from './redis.ts';
export { type S3Options, s3Client } from './s3.ts';
export type { Row, SqlClient, SqlOptions } from './sql.ts';
