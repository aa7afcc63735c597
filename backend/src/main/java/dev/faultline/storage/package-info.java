/// The database: connections, migrations and backups.
@NullMarked
package dev.faultline.storage;

import org.jspecify.annotations.NullMarked;
