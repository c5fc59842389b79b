// Adds the SQL mode to the global CodeMirror.
export {};
