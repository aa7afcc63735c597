/// Tests on a whole server: restarts, backups, proxies and the cluster mode.
@NullMarked
package dev.faultline.server.operation;

import org.jspecify.annotations.NullMarked;
