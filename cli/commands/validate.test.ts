import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';

const folder = tempFolder();

const short = ['--suite', 'replication', '--runs', '2', '--length', '30', '--shrink', '20'];

/** A fault that a pure decision shows, so that it is found whatever scenarios are drawn. */
const faulty = 'memory:quorums-swapped';

describe('validate', () => {
  test('knows files of faults, and tells the line of each flaw', async () => {
    const good = join(import.meta.dirname, '../..', 'examples', 'faults', 'docker.yaml');
    expect(await tabletproof(['validate', good])).toMatchObject({
      code: 0,
      out: expect.stringMatching(/faults by hooks$/m),
    });
    const bad = join(folder, 'faults.yaml');
    writeFileSync(
      bad,
      'kind: tabletproof-faults\nfaults:\n  crashBackend:\n    run: [docker, kill, "{backend.hots}"]\n',
    );
    const { code, out } = await tabletproof(['validate', bad]);
    expect([code, out]).toEqual([65, expect.stringContaining('faults.yaml:3:3: "heal" is missing; expected')]);
  });

  test.each([
    [
      'faults',
      'faults by hooks',
      { kind: 'tabletproof-faults', faults: { crashBackend: { run: ['a'], heal: ['b'] } } },
    ],
    ['known', 'known deviations', { kind: 'tabletproof-deviations', version: 1, profile: 'documented-3.4' }],
  ])('takes %s saved as JSON', async (name, kind, document) => {
    const path = join(folder, `${name}.json`);
    writeFileSync(path, JSON.stringify(document, undefined, 2));
    expect(await tabletproof(['validate', path])).toMatchObject({ code: 0, out: expect.stringContaining(kind) });
    writeFileSync(path, JSON.stringify({ ...document, profil: 1 }, undefined, 2));
    const out = expect.stringMatching(/\.json:\d+:3: "profil" is unknown/);
    expect(await tabletproof(['validate', path])).toMatchObject({ code: 65, out });
  });

  test('tells YAML files apart by what stands at their top', async () => {
    const cluster = join(import.meta.dirname, '../..', 'docs', 'examples', 'containers', 'starrocks.yaml');
    const out = expect.stringMatching(/^valid +.*cluster in containers$/m);
    expect(await tabletproof(['validate', cluster])).toMatchObject({ code: 0, out });
    const said = async (text: string, name = 'a.yaml'): Promise<string> => {
      writeFileSync(join(folder, name), text);
      const result = await tabletproof(['validate', join(folder, name)]);
      expect(result.code).toBe(65);
      return result.out;
    };
    expect(await said('frontend:\n  image: a\nbackend: {}\n')).toContain('did you mean backends?');
    expect(await said('deviation: []\nprofile: starrocks-main\n')).toContain('did you mean deviations?');
    expect(await said('frontnds: []\n')).toContain('did you mean frontends?');
    expect(await said('frontend: []\n', 'cluster_snapshot.yaml')).toContain('did you mean frontends?');
    expect(await said('pipelines:\n  a: {}\n')).toMatch(
      /none of the files .*: at its top it has pipelines; expected cluster_sn/,
    );
  });

  test('guesses nothing of an empty file, unless its name says what it is', async () => {
    const [known, snapshot] = [join(folder, 'known.yaml'), join(folder, 'cluster_snapshot.yaml')];
    for (const path of [known, snapshot]) writeFileSync(path, '# later\n');
    expect(await tabletproof(['validate', known])).toMatchObject({
      code: 65,
      out: expect.stringMatching(
        /known\.yaml:1:1: the file is empty: .*; expected cluster_snapshot, .*\(known deviations\)/,
      ),
    });
    expect(await tabletproof(['validate', snapshot])).toMatchObject({ code: 0 });
  });

  test('finds the cluster_snapshot.yaml in a ConfigMap, with the lines of the manifest', async () => {
    const path = join(folder, 'manifest.yaml');
    const head = 'apiVersion: v1\nkind: ConfigMap\ndata:\n  cluster_snapshot.yaml: ';
    writeFileSync(path, `${head}|\n    frontends:\n    compute_nodes:\n      - host: a\n`);
    const { out } = await tabletproof(['validate', path]);
    expect(out).toContain('manifest.yaml:7:9: heartbeat_service_port is missing');
    writeFileSync(path, `${head}"frontends:\\ncompute_nodes: 1\\n"\n`);
    expect((await tabletproof(['validate', path])).out).toContain(
      ':4:26: in line 2 of this text: compute_nodes is a number',
    );
  });

  test('tells what each file is, and ends with what is wrong', { tags: 'long' }, async () => {
    const report = join(folder, 'valid');
    await tabletproof(['certify', '--target', faulty, ...short, '--property', 'WQ-1,WQ-3', '--out', report]);
    const good = join(report, 'report.json');
    expect(await tabletproof(['validate', good])).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^valid +.*report$/m),
    });
    const bad = join(folder, 'bad.json');
    writeFileSync(bad, '{"kind":"tabletproof-report"}');
    const { code, out } = await tabletproof(['validate', good, bad, join(folder, 'nowhere.json'), '--format', 'json']);
    expect(JSON.parse(out).files).toMatchObject([{ valid: true, kind: 'report' }, { valid: false }, { valid: false }]);
    expect(code).toBe(65);
    expect(await tabletproof(['validate', join(folder, 'nowhere.json')])).toMatchObject({ code: 66 });
  });

  describe('of a cluster_snapshot.yaml', () => {
    const example = join(import.meta.dirname, '../..', 'docs', 'examples', 'cluster_snapshot.yaml');

    test('that is good says so', async () => {
      const { code, out } = await tabletproof(['validate', example, '--leader', 'fe1.example.com']);
      expect([code, out]).toEqual([0, expect.stringMatching(/^valid +.*cluster snapshot file$/m)]);
      expect(out.match(/:\d+:\d+: warning: .{23}/g)).toEqual([
        ':38:16: warning: a request to fill it in',
        ':40:16: warning: a request to fill it in',
      ]);
    });

    test('that is bad is one line a flaw, which repeats no secret', async () => {
      const bad = join(folder, 'bad.YML');
      const text = readFileSync(example, 'utf8');
      writeFileSync(
        bad,
        text.replace('edit_log_port: 9010', 'edit_log_port: 70000').replace('value: REPLACE', 'valeu: hush'),
      );
      const { code, out, err } = await tabletproof(['validate', bad]);
      expect([code, err]).toEqual([65, '']);
      const lines = out.trimEnd().split('\n');
      expect(lines).toHaveLength(3);
      for (const line of lines) expect(line).toMatch(/^.*bad\.YML:\d+:\d+: .+; expected .+$/);
      expect(lines[0]).toMatch(/:13:20: edit_log_port is 70000; expected a whole number from 1 to 65535/);
      expect(lines[2]).toContain('did you mean value?');
      expect(out).not.toContain('hush');
    });

    test('knows the leader and the profile', async () => {
      const main = join(folder, 'main.yaml');
      writeFileSync(
        main,
        'compute_nodes: [{host: a, heartbeat_service_port: 9050, warehouse: w}]\nfrontends: [{host: b, edit_log_port: 9010}]\n',
      );
      expect(await tabletproof(['validate', main])).toMatchObject({
        code: 65,
        out: expect.stringContaining('"warehouse" is unknown'),
      });
      expect(await tabletproof(['validate', main, '--profile', 'starrocks-main'])).toMatchObject({ code: 0 });
      const leader = await tabletproof(['validate', main, '--profile', 'starrocks-main', '--leader', 'B']);
      expect(leader).toMatchObject({ code: 65, out: expect.stringContaining(':2:20: "b" is the leader') });
    });

    test('warns of a snapshot elsewhere, and prints JSON', async () => {
      const moved = join(folder, 'moved.yaml');
      writeFileSync(
        moved,
        readFileSync(example, 'utf8').replace('location: s3://analytics-copy', 'location: s3://other'),
      );
      expect(await tabletproof(['validate', moved])).toMatchObject({
        code: 0,
        out: expect.stringMatching(/yaml:6:26: warning: the/),
      });
      const { out } = await tabletproof(['validate', moved, '--format', 'json']);
      expect(JSON.parse(out).files).toMatchObject([{ valid: true, warnings: [{ line: 6, column: 26 }, {}, {}] }]);
    });

    test('that is not there is 66, and one that is no text 65', async () => {
      expect(await tabletproof(['validate', join(folder, 'nowhere.yaml')])).toMatchObject({ code: 66 });
      const latin = join(folder, 'latin.yaml');
      writeFileSync(latin, Buffer.from('# caf\xe9\n', 'latin1'));
      const { code, out } = await tabletproof(['validate', latin, '--format', 'json']);
      expect([code, JSON.parse(out).files[0].flaws[0]]).toEqual([65, expect.objectContaining({ line: 1, column: 6 })]);
    });
  });
});
