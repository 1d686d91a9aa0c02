import { clauses, commandKinds, mutants, profileNames, properties, subjectNames, suites } from 'tabletproof';

// Everything that the kit knows is there as lists.
console.log(subjectNames.join(' ')); // prints quorum clones slots balancing retention
console.log(suites.join(' ')); // prints replication operations balancing snapshot restore
console.log(profileNames[0]); // prints documented-3.4
console.log(clauses.find(({ id }) => id === 'R03')?.suite); // prints replication
console.log(properties.find(({ id }) => id === 'WQ-1')?.level); // prints must
console.log(mutants.find(({ expected }) => expected.includes('SL-4'))?.name); // prints slot-kept-on-cancel
console.log(commandKinds.includes('crashBackend')); // prints true
