/** School costs and questions. */
package org.tallystick.examples.municipality.requests;
