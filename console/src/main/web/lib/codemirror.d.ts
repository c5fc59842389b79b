// Defines the global CodeMirror.
export {};
