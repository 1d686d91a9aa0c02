import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { announced, progressLine, SearchProgress } from './progress.ts';

describe('progress', () => {
  test('is silent in a pipe', () => {
    const written: string[] = [];
    const line = progressLine({ write: (text) => written.push(text) });
    line.show('1/2');
    line.clear();
    expect(written).toEqual([]);
  });

  test('names work that takes long, even in a pipe', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const written: string[] = [];
    const pipe = { write: (text: string) => written.push(text) };
    await announced(pipe, 'quick', () => vi.advanceTimersByTimeAsync(2_000));
    await announced(pipe, 'slow', () => vi.advanceTimersByTimeAsync(40_000));
    expect(written).toEqual(['slow, for 3 s now\n', 'slow, for 30 s now\n']);
  });

  test('of a long search reaches a pipe twice a minute, until it ends', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const written: string[] = [];
    const progress = new SearchProgress({ write: (text) => written.push(text) });
    await progress.during(async () => {
      vi.advanceTimersByTime(40_000);
      progress.show('3 steps');
      vi.advanceTimersByTime(40_000);
    });
    vi.advanceTimersByTime(40_000);
    expect(written).toEqual(['30 s: starting\n', '60 s: 3 steps\n']);
  });

  test('is one line on a terminal, not too often, and goes away', () => {
    const written: string[] = [];
    let nowMs = 0;
    const line = progressLine({ isTTY: true, columns: 12, write: (text) => written.push(text) }, () => nowMs);
    line.show('first');
    line.show('too soon');
    nowMs = 1_000;
    line.show('a text that is longer than the line\n');
    line.clear();
    line.clear();
    expect(written).toEqual(['\r\u001b[Kfirst', '\r\u001b[Ka text that', '\r\u001b[K']);
  });
});
