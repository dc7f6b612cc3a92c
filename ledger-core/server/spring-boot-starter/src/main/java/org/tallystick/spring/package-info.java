/** Spring Boot auto-configuration for an embedded blockchain node. See {@code ledger-core/docs/run/spring.md}. */
@NullMarked
package org.tallystick.spring;

import org.jspecify.annotations.NullMarked;
