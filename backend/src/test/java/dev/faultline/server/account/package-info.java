/// Tests on a whole server: accounts and their records.
@NullMarked
package dev.faultline.server.account;

import org.jspecify.annotations.NullMarked;
