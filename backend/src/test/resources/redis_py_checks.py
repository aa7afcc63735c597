"""For RedisPyTest. Arguments: a host, and the ports of databases without and with transactions."""

import sys
import unittest

import redis

plain, transactional = (
    redis.Redis(host=sys.argv[1], port=int(port), socket_timeout=60, retry_on_timeout=True)
    for port in sys.argv[2:4]
)


class Checks(unittest.TestCase):
    def refused(self, message):
        return self.assertRaisesRegex(redis.ResponseError, message)

    def test_incr_adds_only_one(self):
        for db in plain, transactional:
            self.assertEqual(db.incr("count"), 1)
            for amount in 5, 0, -1:
                with self.refused(f"cannot add '{amount}' atomically"):
                    db.incr("count", amount)
            self.assertEqual(db.incr("count"), 2)

    def test_one_key_needs_no_transaction(self):
        self.assertEqual((plain.exists("one"), plain.mget("one")), (0, [None]))
        plain.mset({"one": b"\xff\r\n"})
        self.assertEqual((plain.exists("one"), plain.mget("one")), (1, [b"\xff\r\n"]))

    def test_several_keys_are_refused_without_transactions(self):
        for name in "MSET", "MGET", "EXISTS":
            with self.refused(name + " of . keys cannot be atomic before milestone 7"):
                plain.execute_command(name, "a", "1", "b", "2")
        self.assertEqual(plain.delete("a", "b"), 0)

    def test_several_keys_work_with_transactions(self):
        transactional.mset({"a": "1", "b": ""})
        with self.refused("wrong number of arguments"):
            transactional.execute_command("MSET", "a", "2", "b")
        self.assertEqual(transactional.mget("a", "none", "b"), [b"1", None, b""])
        self.assertEqual(transactional.exists("a", "a", "b", "none"), 3)
        self.assertEqual(transactional.delete("a", "a", "b"), 2)

    def test_refused_pipeline_writes_nothing(self):
        with self.refused("transaction=False"):
            plain.pipeline().incr("p").incr("q").execute()
        self.assertEqual(plain.pipeline(transaction=False).incr("p").incr("q").execute(), [1, 1])

    def test_pipeline_applies_all_or_nothing(self):
        with self.refused("cannot add '-1'"):
            transactional.pipeline().incr("p").incr("q", -1).execute()
        replies = transactional.pipeline().incr("p").mget("p", "q").incr("q").execute()
        self.assertEqual(replies, [1, [b"1", None], 1])

    def test_write_that_times_out_is_not_resent(self):
        with self.refused("may still take effect"):
            plain.incr("slow")
        with self.refused("may still take effect"):
            plain.pipeline(transaction=False).incr("slow").incr("skipped").execute()
        self.assertEqual((plain.get("slow"), plain.get("skipped")), (b"2", None))


unittest.main(argv=sys.argv[:1] + sys.argv[4:])
