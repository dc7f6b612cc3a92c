/** Spring Boot auto-configuration for an embedded blockchain node. See {@code ledger-core/docs/run/spring.md}. */
package org.tallystick.spring;
