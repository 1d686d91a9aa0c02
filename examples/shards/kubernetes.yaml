# Eight pods share one campaign. The image holds your system and the kit; the claim must allow ReadWriteMany.
# When the job is complete, run `npx tabletproof merge /reports/*/report` wherever the claim is mounted.
apiVersion: batch/v1
kind: Job
metadata:
  name: tabletproof
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: shard
          image: my-scheduler-tests
          command: [sh, -c]
          # An evicted pod resumes from its checkpoint. Exit code 1 is a finding, and no reason to run the shard again.
          args:
            - |
              shard=$(expr "$JOB_COMPLETION_INDEX" + 1)
              npx tabletproof certify --target stdio:./build/my-scheduler --runs 80000 --jobs 2 \
                --shard "$shard/8" --resume --out "/reports/$shard/report" || [ $? -eq 1 ]
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: reports, mountPath: /reports }
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: tabletproof-reports }
