"""Starts clusterloom._handover for core/features/python/python_host.cpp. The arguments are the program and the current folder.

The module of the program's own build, installation or wheel goes before any other, because it has the same version.
"""
import glob
import json
import os
import sys

prefix = glob.escape(os.path.dirname(os.path.dirname(sys.argv[1])))
places = [f"{prefix}/python", f"{prefix}/lib*/python3*/*-packages", os.path.dirname(prefix)]
os.chdir(sys.argv[2])
sys.path[:1] = [os.path.dirname(os.path.dirname(found)) for place in places
                for found in glob.glob(f"{place}/clusterloom/_handover.py")]
try:
    from clusterloom._handover import serve
except ImportError as problem:
    print(json.dumps(["fail", "", "", str(problem)]))
else:
    serve()
