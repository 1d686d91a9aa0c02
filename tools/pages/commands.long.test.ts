import { testCommands } from './commands.ts';

testCommands((path) => path.startsWith('docs/'));
