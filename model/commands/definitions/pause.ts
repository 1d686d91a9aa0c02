import { between, matching, oneOf, optional } from '../../util/schema.ts';
import { type Definitions, none } from '../definition.ts';
import { type Pause, pointWords } from '../pause.ts';
import { lower } from '../simpler.ts';

const nameInCode = matching('^[A-Za-z0-9_$.<>#]{1,300}$');

/** The command that holds a thread. */
export const pauseCommands: Definitions<'pause'> = {
  pause: {
    description: 'Holds a thread of a stepped frontend at a point of its code, while the scenario goes on.',
    members: {
      method: nameInCode,
      before: optional('A call that the method makes.', nameInCode),
      lock: optional('A lock that is taken within the method.', nameInCode),
      holding: optional('A lock that the thread holds then.', nameInCode),
      edge: optional('The method itself takes the lock, or has given it back.', oneOf(['takes', 'leaves'])),
      meanwhile: optional(
        'The next commands overlap the one that is held. With repeat, a held call of a backend comes again.',
        oneOf(['proceed', 'repeat']),
      ),
      seconds: between(1, 20),
      skip: optional('So many arrivals pass first.', between(0, 100_000)),
      times: optional('How many arrivals are held.', between(1, 20)),
      wait: optional('Time passes until a thread is held, so many seconds at most.', between(0, 31_536_000)),
    },
    traits: [],
    words,
    simpler,
    general: ({ wait = 0 }) => ({ do: 'advance', seconds: wait }),
    probe: none,
  },
};

function words(pause: Pause): string {
  const { seconds, skip = 0, times = 1, wait = 0 } = pause;
  const who = `${times === 1 ? 'the next thread' : `the next ${times} threads`}${skip === 0 ? '' : ` but ${skip}`}`;
  const again = pause.meanwhile === 'repeat' ? ', while its backend makes the same call again' : '';
  return `hold ${who} for ${seconds} s ${pointWords(pause)}${again}${wait === 0 ? '' : `, and wait up to ${wait} s for that`}`;
}

function simpler(pause: Pause): readonly Pause[] {
  const [{ times, ...once }, { skip, ...first }] = [pause, pause];
  return [
    ...(times === undefined ? [] : [once]),
    ...(skip === undefined ? [] : [first]),
    ...(pause.meanwhile === 'repeat' ? [{ ...pause, meanwhile: 'proceed' } as const] : []),
    ...lower([1, 3], pause.seconds).map((seconds) => ({ ...pause, seconds })),
  ];
}
