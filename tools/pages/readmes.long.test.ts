import { testCommands } from './commands.ts';

// Apart from those of docs/, so that both run side by side.
testCommands((path) => !path.startsWith('docs/'));
