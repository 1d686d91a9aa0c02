/** Ends the first part of a message on a frontend that cannot be stepped. `compare` takes it out, since it cannot use real time. */
export const SO_USE_REAL_TIME = ', so use ?clock=real';
