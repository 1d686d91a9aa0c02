import { expect, test } from 'vitest';
import { clusterOf } from '../testing/projects.ts';
import type { Service } from './project.ts';
import { systemNameOf } from './scope.ts';

const content = `CREATE ROLE shop LOGIN PASSWORD 'shop-example';
CREATE DATABASE shop OWNER shop;
ALTER DATABASE shop SET synchronous_commit = off;`;

const db = {
  image: 'postgres:18',
  environment: { POSTGRES_PASSWORD: 'admin-example' },
  configs: [{ source: 'init', target: '/docker-entrypoint-initdb.d/10-shop.sql' }],
};

function clusterWith(environment: Readonly<Record<string, string>>, keys: object = {}) {
  const block = { client: 'postgres', nodes: ['db'], leader: 'db', skip: ['web'], ...keys };
  return clusterOf({ db, web: { image: 'example/shop:1', environment } }, block, { configs: { init: { content } } });
}

const DATABASE_URL = 'postgres://shop:shop%2Dexample@db:5432/shop';

test.each([{ DATABASE_URL }, { DB_HOST: 'db', DB_NAME: 'shop', DB_USER: 'shop', DB_PASSWORD: 'shop-example' }])(
  'the kit writes where and as the application does, by %o',
  (environment) => {
    const { login, notes } = clusterWith(environment);
    const writer = { user: 'shop', password: 'shop-example' };
    expect(login).toMatchObject({ database: 'shop', writer, password: 'admin-example' });
    expect(notes).toContain('Like web, the client writes to the database shop as shop.');
  },
);

test.each([
  ['the block names an account', DATABASE_URL, { user: 'postgres' }, undefined],
  ['the block names another database', DATABASE_URL, { database: 'other' }, 'other'],
  ['the application makes its database itself', 'postgres://shop:shop-example@db/later', {}, undefined],
  ['the application uses another server', 'postgres://shop:shop-example@elsewhere/shop', {}, undefined],
])("the application's login is left alone if %s", (_, url, keys, database) => {
  const { login } = clusterWith({ DATABASE_URL: url }, keys);
  expect([login.database, login.writer]).toEqual([database, undefined]);
});

test('MariaDB gets its writes in the same way, since it filters replication by database', () => {
  const environment = { MARIADB_ROOT_PASSWORD: 'admin-example', MARIADB_DATABASE: 'other' };
  const services = {
    db: { ...db, image: 'mariadb:11', environment },
    web: { image: 'example/shop:1', environment: { DATABASE_URL: 'mysql://shop:shop-example@db/shop' } },
  };
  const init = { content: "CREATE DATABASE shop; GRANT ALL ON shop.* TO shop IDENTIFIED BY 'shop-example';" };
  const { login } = clusterOf(services, { nodes: ['db'], leader: 'db', skip: ['web'] }, { configs: { init } });
  expect(login).toMatchObject({ database: 'shop', writer: { user: 'shop' }, password: 'admin-example' });
});

test("the options of PostgreSQL's connection are those of the application, unless the block has its own", () => {
  const environment = {
    DATABASE_URL: `${DATABASE_URL}?options=-c%20search_path%3Dlater%20-c%20synchronous_commit%3Doff`,
  };
  expect(clusterWith(environment).block).toMatchObject({ sessionOptions: '-c synchronous_commit=off' });
  expect(systemNameOf(clusterWith(environment))).toContain('options -c synchronous_commit=off');
  expect(clusterWith(environment, { sessionOptions: '' }).block).toMatchObject({ sessionOptions: '' });
});

function storeWith(client: string, store: Service, environment: Readonly<Record<string, string>>, more = {}) {
  const services = { store, web: { image: 'example/shop:1', environment }, ...more };
  return clusterOf(services, { client, nodes: ['store'], skip: ['web'] });
}

const valkeyWith = (rules: string) => ({ image: 'valkey/valkey:9', command: ['valkey-server', ...rules.split(' ')] });

test.each([
  { REDIS_URL: 'redis://clerk:clerk-example@store:6379/2' },
  { REDIS_HOSTNAME: 'store', REDIS_DBINDEX: '2', REDIS_USERNAME: 'clerk', REDIS_PASSWORD: 'clerk-example' },
])('Redis gets its writes in the database and as the account of %o', (environment) => {
  const cluster = storeWith('redis', valkeyWith('--user clerk on >clerk-example ~* +@all'), environment);
  expect(cluster.login).toMatchObject({ database: '2', user: undefined, writer: { user: 'clerk' } });
  expect(systemNameOf(cluster)).toBe('the service store (database 2, account clerk)');
});

test('an account of Redis that is limited to other keys is not used, and the report says so', () => {
  const store = valkeyWith('--user clerk on >clerk-example ~shop:* +@all --user other on ~*');
  const { login, notes } = storeWith('redis', store, { REDIS_URL: 'redis://clerk:clerk-example@store' });
  expect(login.writer).toBeUndefined();
  expect(notes.join()).toContain('does not write as clerk');
});

test("the application's account also reads if Redis admits no other", () => {
  const store = valkeyWith('--user default off --user clerk on >clerk-example allkeys +@all');
  const { login } = storeWith('redis', store, { REDIS_URL: 'redis://clerk:clerk-example@store' });
  expect(login).toMatchObject({ user: 'clerk', password: 'clerk-example' });
});

test('MongoDB gets the database and the concerns of a connection string with several hosts', () => {
  const environment = { MONGO_INITDB_ROOT_USERNAME: 'root', MONGO_INITDB_ROOT_PASSWORD: 'root-example', APP: 'clerk' };
  const MONGO_URL = 'mongodb://clerk:clerk-example@other:27017,store:27017/chat?w=1&journal=false&authSource=users';
  const { login, block, notes } = storeWith('mongodb', { image: 'mongo:8', environment }, { MONGO_URL });
  expect(login).toMatchObject({ database: 'chat', user: 'root', writer: { user: 'clerk', password: 'clerk-example' } });
  expect(block).toMatchObject({ writeConcern: 1, journal: false, authSource: 'users' });
  expect(notes.join()).toContain('to the database chat as clerk with writeConcern: 1, journal: false');
});

test("S3 gets the application's bucket, and its keys if a started job makes them", () => {
  const store = { image: 'minio/minio', command: ['server', '/data'] };
  const environment = {
    ...{ UPLOAD_S3_ENDPOINT: 'http://store:9000', UPLOAD_S3_BUCKET: 'uploads', UPLOAD_S3_REGION: 'eu-west-1' },
    ...{ AWS_ACCESS_KEY_ID: 'uploader', AWS_SECRET_ACCESS_KEY: 'uploader-example' },
  };
  const alone = storeWith('s3', store, environment);
  expect([alone.block, alone.login.writer]).toMatchObject([{ bucket: 'uploads', region: 'eu-west-1' }, undefined]);
  expect(systemNameOf(alone)).toBe('the service store (bucket uploads)');
  const init = { image: 'minio/mc', command: ['admin', 'user', 'add', 'local', 'uploader', 'uploader-example'] };
  expect(storeWith('s3', store, environment, { init }).login.writer?.user).toBe('uploader');
});
