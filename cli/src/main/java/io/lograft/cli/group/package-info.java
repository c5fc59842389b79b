/** The {@code lograft group} commands: members, lag and committed offsets. */
package io.lograft.cli.group;
