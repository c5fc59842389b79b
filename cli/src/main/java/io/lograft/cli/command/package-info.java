/** The command tree, and the commands that need no cluster: help, completion, profiles and error lookup. */
package io.lograft.cli.command;
