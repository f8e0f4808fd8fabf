"""usage: kill.py RANK MODEL: kills one of two ranks as soon as progress is shown, and prints what the job says."""

import os
import signal
import subprocess
import sys

rank, model = sys.argv[1:]
script = 'echo "process $OMPI_COMM_WORLD_RANK $$"; exec tenon-mpi check --timeout=30 "$0"'
del os.environ["OMPI_MCA_odls_base_sigkill_timeout"]  # The other rank needs the usual moment to speak.
job = subprocess.Popen(["mpirun", "--oversubscribe", "-n", "2", "sh", "-c", script, model], text=True,
                       stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
victims = []
for line in job.stdout:
    print(line, end="")
    if line.startswith(f"process {rank} "):
        victims.append(int(line.split()[2]))
    if "states/s" in line and victims:
        os.kill(victims.pop(), signal.SIGKILL)
print("exit code", job.wait())
