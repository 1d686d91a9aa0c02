import { testCommands } from './commands.ts';

// The quickstart runs in a new project, and so has its own test.
testCommands((path) => path.startsWith('docs/') && path !== 'docs/quickstart.md');
