/** Spring Boot auto-configuration for an embedded blockchain node. See {@code ledger-core/docs/start/spring.md}. */
@NullMarked
package org.tallystick.spring;

import org.jspecify.annotations.NullMarked;
