/** Makes a node a bean of Spring Boot; {@code ledger-core/docs/run/spring.md} is the guide. */
package org.tallystick.spring;
