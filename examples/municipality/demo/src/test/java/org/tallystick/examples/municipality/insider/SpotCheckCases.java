package org.tallystick.examples.municipality.insider;

/** A parent who tries to find out which claims escape a spot check. */
abstract class SpotCheckCases {}
