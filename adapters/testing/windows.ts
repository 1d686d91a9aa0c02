import { onTestFinished, vi } from 'vitest';

/** Until the test ends, this process says that it runs on Windows, and cannot signal a process group. */
export function simulateWindows(): void {
  const { platform, kill } = process;
  Object.defineProperty(process, 'platform', { value: 'win32' });
  const killing = vi.spyOn(process, 'kill').mockImplementation((id, signal) => {
    if (id < 0) throw new Error('kill ESRCH');
    return kill(id, signal);
  });
  onTestFinished(() => {
    Object.defineProperty(process, 'platform', { value: platform });
    killing.mockRestore();
  });
}
