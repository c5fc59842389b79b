/** {@code lograft apply} and {@code lograft export}: topics, users, ACLs and quotas as YAML files. */
@NullMarked
package io.lograft.cli.apply;

import org.jspecify.annotations.NullMarked;
