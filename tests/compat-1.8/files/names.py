"""Prints the classes and functions of the Python module that 1.8.0 added or extended, as JSON. A function has its parameters: by
position where they may be given so, else by name."""
import inspect, json

import clusterloom as cl


def described(value):
    if inspect.isclass(value):
        own = [base for base in value.__mro__ if base.__module__.startswith("clusterloom")]
        names = [name for base in own for name in (*vars(base), *inspect.get_annotations(base)) if not name.startswith("_")]
        return {name: described(getattr(value, name, None)) for name in names}
    if not inspect.isfunction(value) and not inspect.ismethod(value): return {}
    return {p.name: place if p.kind == p.POSITIONAL_OR_KEYWORD else "keyword"
            for place, p in enumerate(inspect.signature(value).parameters.values()) if p.kind in (p.POSITIONAL_OR_KEYWORD, p.KEYWORD_ONLY)}


out = {name: described(getattr(cl, name)) for name in
       ("Program", "RealRun", "Run", "Search", "compare", "plan", "run", "run_external", "run_real", "search", "sweep", "tournament")}
out["Program.disk"] = described(inspect.get_annotations(cl.Program)["disk"])
out["RealRun as a tuple"] = cl.RealRun._fields
out["Search"].update({name: {} for name in vars(cl.search("echo", trials=1)) if not name.startswith("_")})
out["Plan.configurations"] = isinstance(cl.plan("chain[tasks=2]", deadline="1 h", assumptions=False).configurations, cl.Table)
out["catalog of metrics"] = len(cl.catalog("metrics")) > 0
print(json.dumps(out))
