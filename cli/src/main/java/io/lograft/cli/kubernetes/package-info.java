/** {@code lograft kubernetes}: what the Helm chart's own pods run. It reaches Kubernetes' API with the pod's service account. */
@NullMarked
package io.lograft.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
