import type { CheckContext, Follower, View } from '../../history/checker.ts';

/** Which node led when the scenario began. */
export class Leadership implements View {
  leader: string | undefined;

  constructor(private readonly context: CheckContext) {}

  readonly follow: Follower = (event) => {
    if (event.type !== 'observed' || event.what !== 'leader') return;
    const { driver, methods } = this.context.header;
    this.leader = String(event.value);
    if (driver.fixedLeader !== undefined || methods.includes('leader')) this.context.note(this.leader, 'is the leader');
  };
}
