#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the generator of scripts/mutants."""
import pathlib
import sys
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'scripts'))
import mutation  # noqa: E402

SOURCE = '''#define LIMIT (4 + 1)
static const int table[] = {1, 2};

// if (a < b) in a comment
static int sum(struct list *list, size_t n)
{
    int total = 0;

    RECOUP_ASSERT(n > 0 && list != NULL);
    if (!RECOUP_CHECK(list->memory, n < 9)) {
        list->broken = true;
        return 1;
    }
    for (size_t i = 3; i <= n - 1; i++) {
        if (list->items[i] == 0 || is(list, "a < b")) {
            continue;
        }
        total += list->items[i] << n;
    }
    note(list,
         total);
    return 0;
}
'''


class Mutation(unittest.TestCase):
    def setUp(self):
        self.mutants = mutation.find('sum.c', SOURCE)

    def changes(self, kind):
        return [(one.line, one.old, one.new) for one in self.mutants if one.kind == kind]

    def test_conditions_are_flipped(self):
        condition = 'list->items[i] == 0 || is(list, "a < b")'
        self.assertEqual(self.changes('condition'), [
            (15, condition, f'!({condition})'), (15, '==', '!='), (15, '||', '&&')])

    def test_statements_are_dropped(self):
        self.assertEqual(self.changes('statement'), [
            (16, 'continue;', ';'), (18, 'total += list->items[i] << n;', ';'),
            (20, 'note(list,\n         total);', ';')])

    def test_limits_and_numbers_are_off_by_one(self):
        self.assertEqual(self.changes('off-by-one'), [
            (14, '<=', '<'), (7, '0', '1'), (14, '3', '4'), (14, '1', '0')])

    def test_a_mutant_changes_only_its_own_text(self):
        mutant = next(one for one in self.mutants if one.old == '<=')
        self.assertEqual(mutant.apply(SOURCE), SOURCE.replace('i <= n', 'i < n'))

    def test_the_seed_decides_the_order(self):
        order = mutation.shuffle(self.mutants, 1)
        self.assertCountEqual(order, self.mutants)
        self.assertEqual([one.kind for one in order[:6]], 2 * list(mutation.KINDS))
        self.assertEqual([one.line for one in order[:3]], [15, 16, 14])
        self.assertEqual(order, mutation.shuffle(self.mutants, 1))
        self.assertNotEqual(order, mutation.shuffle(self.mutants, 2))


if __name__ == '__main__':
    unittest.main()
