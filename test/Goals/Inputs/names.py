"""A model means the same whether it uses one of the words of goals as a name, or a word that means nothing."""

import json
import subprocess

WORDS = "shared invariant fair weak reaches errorfree stuckfree".split()
MODELS = open(__file__.replace(".py", ".txt")).read().split("\n\n")


def meaning(model, word):
    with open("named.fsp", "w") as file:
        file.write(model.replace("$", word))
    checked = subprocess.run(["tenon", "check", "named.fsp", "--format=json"], capture_output=True, text=True)
    formatted = subprocess.run(["tenon", "fmt", "named.fsp"], capture_output=True, text=True, check=True)
    assert checked.returncode in (0, 1), (word, model, checked.stdout)
    results = [(result["kind"], result["verdict"], len(result.get("trace", [])))
               for result in json.loads(checked.stdout)["results"]]
    return results, formatted.stdout.replace(word, "$").split()


for model in MODELS:
    plain = meaning(model, "plain")
    for word in WORDS:
        assert meaning(model, word) == plain, (word, model)
print(len(MODELS), "models mean the same")
