/** Options, converters, connections and exit codes shared by the commands. Depends on no command. */
package io.lograft.cli.common;
