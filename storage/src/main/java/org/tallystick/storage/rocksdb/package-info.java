/** RocksDB storage: one database per ledger, one column family per kind of data, one write batch per block. */
@NullMarked
package org.tallystick.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
