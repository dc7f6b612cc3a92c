/** Queues, capacity pools, rate limiters and helpers that only Tallystick's modules use. */
package org.tallystick.support.internal;
