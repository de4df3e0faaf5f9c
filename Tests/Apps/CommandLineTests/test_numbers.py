"""Valid objects with extreme numbers neither crash nor hang. For more seeds: kubestep fuzz --only numbers --runs N."""

import pytest
from support import repeats, run


@pytest.mark.parametrize(("seed", "runs"), repeats((1, 4), (5, 30)))
def test_extreme_numbers(seed, runs):
    result = run("fuzz", "--only", "numbers", "--seed", seed, "--runs", runs, "--patience", 120)
    assert result.stdout == f"numbers: {runs} inputs, 0 findings\n", result.stderr
